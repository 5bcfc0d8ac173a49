// Payments books each charge. Requests with the same idempotency key are one charge.

using Checkout;
using Microsoft.AspNetCore.Mvc;
using SimGraph.Checks;

var app = WebApplication.CreateSlimBuilder(args).Build();
var charges = new Table<string, Charge>(Path.Join(app.Configuration["DataFolder"], "charges.jsonl"));
app.MapGet("/charges", () => charges.ToArray());
app.MapPost("/charges", (Charge charge, [FromHeader(Name = "Idempotency-Key")] string? key) =>
{
    bool isNew = charges.Put(key ?? Guid.NewGuid().ToString(), charge);
    Check.Sometimes(!isNew, "charge-repeated");
});
app.Run();
