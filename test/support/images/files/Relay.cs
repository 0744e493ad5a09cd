// An ASP.NET service. /count counts its requests, and /ask/HOST passes on the count of another instance.
using System;
using System.Net.Http;
using System.Threading;
using Microsoft.AspNetCore.Builder;

var app = WebApplication.Create(args);
var client = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
var count = 0;
app.MapGet("/count", () => new { count = Interlocked.Increment(ref count) });
app.MapGet("/ask/{host}", (string host) => {
  GC.Collect();
  return client.GetStringAsync($"http://{host}/count");
});
app.Run("http://*:80");
