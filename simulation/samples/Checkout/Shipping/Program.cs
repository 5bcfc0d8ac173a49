// Shipping keeps one parcel for each order, however often it receives that order.

using Checkout;
using SimGraph.Checks;

var app = WebApplication.CreateSlimBuilder(args).Build();
var parcels = new Table<int, Parcel>(Path.Join(app.Configuration["DataFolder"], "parcels.jsonl"));
app.MapGet("/parcels", () => parcels.ToArray());
app.MapPost("/parcels", (Parcel parcel) =>
{
    Check.Always(parcel.Address is not null, "parcel-has-address", $"{parcel}");
    bool isNew = parcels.Put(parcel.OrderId, parcel);
    Check.Sometimes(!isNew, "parcel-repeated");
});
app.Run();
