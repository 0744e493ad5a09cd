ARG PYTHON=3.11
FROM python:${PYTHON} AS server
WORKDIR /code
COPY app.py .
CMD ["gunicorn", "--bind", "0.0.0.0:8000", "app:count"]

FROM server AS development
RUN pip install debugpy
