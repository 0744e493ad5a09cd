openapi: 3.1.0
servers: [{ url: "https://board.test/" }]
paths:
  /notices:
    get: {}
    post:
      requestBody:
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Notice" }
  /notices/{id}:
    get: {}
components:
  securitySchemes:
    key: { type: apiKey, in: header, name: X-Key }
  schemas:
    Notice:
      required: [title, kind]
      properties:
        title: { type: string }
        kind: { enum: [offer, request] }
