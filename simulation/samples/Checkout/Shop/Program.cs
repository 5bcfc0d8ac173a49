// The shop charges for an order, stores it, and passes it on to shipping. Customers repeat an order until it is accepted.

using Checkout;

var builder = WebApplication.CreateSlimBuilder(args);
var orders = new Table<int, StoredOrder>(Path.Join(builder.Configuration["DataFolder"], "orders.jsonl"));
var sent = new Table<int, int>(Path.Join(builder.Configuration["DataFolder"], "sent.jsonl"));
using HttpClient payments = Connect("Payments"), shipping = Connect("Shipping");
if (!Bug.IsOn("outbox"))
{
    builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<OutboxRelay>(services, orders, sent, shipping));
}

var app = builder.Build();
app.Use(async (context, next) =>
{
    try
    {
        await next(context);
    }
    catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException or IOException)
    {
        app.Logger.LogWarning("The customer must try again: {Reason}", exception.Message);
        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
    }
});
app.MapPost("/orders", async (Order order) =>
{
    using var charge = JsonContent.Create(new Charge(order.Id, order.Cents));
    if (!Bug.IsOn("idempotency"))
    {
        // The key lets payments recognize a charge that is repeated because its answer was lost.
        charge.Headers.Add("Idempotency-Key", $"order-{order.Id}");
    }

    using HttpResponseMessage charged = await payments.PostAsync("/charges", charge);
    charged.EnsureSuccessStatusCode();

    var stored = new StoredOrder(order.Id, order.Address);
    bool isNew = orders.Put(order.Id, stored);
    if (Bug.IsOn("outbox") && isNew)
    {
        // A dual write: if this request fails, the order is stored but never shipped. The repair is the OutboxRelay.
        using HttpResponseMessage shipped = await shipping.PostAsJsonAsync("/parcels", stored.ToParcel());
        shipped.EnsureSuccessStatusCode();
    }
});
app.Run();

HttpClient Connect(string service) =>
    new() { BaseAddress = builder.Configuration.GetValue<Uri>($"{service}:Url"), Timeout = TimeSpan.FromSeconds(2) };
