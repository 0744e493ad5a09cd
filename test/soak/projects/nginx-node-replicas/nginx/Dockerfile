FROM nginx:1.27
RUN rm /etc/nginx/conf.d/default.conf
COPY balance.conf /etc/nginx/conf.d/
