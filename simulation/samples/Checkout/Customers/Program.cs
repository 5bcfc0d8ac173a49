// "buy SHOP" is the workload, which runs while things fail. "audit PAYMENTS SHIPPING" is the check, which runs after they have healed.

using System.Net.Http.Json;
using System.Text.Json;
using Checkout;
using SimGraph.Checks;

const int Customers = 4, OrdersPerCustomer = 5, Orders = Customers * OrdersPerCustomer;
using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
await (args switch
{
    ["buy", var shop] => Task.WhenAll(Enumerable.Range(0, Customers).Select(customer => BuyAsync(customer, shop))),
    ["audit", var payments, var shipping] => AuditAsync(payments, shipping),
    _ => throw new ArgumentException("usage: buy SHOP | audit PAYMENTS SHIPPING"),
});

async Task BuyAsync(int customer, string shop)
{
    foreach (int id in Enumerable.Range(customer * OrdersPerCustomer + 1, OrdersPerCustomer))
    {
        await Task.Delay(Random.Shared.Next(3000));
        Record(customer, "invoke", "add", id);
        for (int attempt = 1; !await TryOrderAsync(shop, new Order(id, Cents: 1999, $"{customer + 1} Main Street")); attempt++)
        {
            await Task.Delay(TimeSpan.FromSeconds(Math.Min(attempt, 10)));
        }

        Record(customer, "ok", "add", id);
    }
}

async Task<bool> TryOrderAsync(string shop, Order order)
{
    try
    {
        using HttpResponseMessage answer = await http.PostAsJsonAsync($"{shop}/orders", order);
        return answer.IsSuccessStatusCode;
    }
    catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
    {
        return false;
    }
}

async Task AuditAsync(string payments, string shipping)
{
    Charge[] charges = (await http.GetFromJsonAsync<Charge[]>($"{payments}/charges"))!;
    foreach (int id in Enumerable.Range(1, Orders))
    {
        int count = charges.Count(charge => charge.OrderId == id);
        Check.Always(count == 1, "order-charged-once", $"order {id} has {count} charges");
    }

    // The outboxes have ten seconds to empty. Then each order that the shop has accepted must be in the set of parcels.
    await Task.Delay(TimeSpan.FromSeconds(10));
    Record(Customers, "invoke", "read", null);
    Parcel[] parcels = (await http.GetFromJsonAsync<Parcel[]>($"{shipping}/parcels"))!;
    Record(Customers, "ok", "read", parcels.Select(parcel => parcel.OrderId));
    Console.WriteLine($"{Orders} orders, {charges.Length} charges, {parcels.Length} parcels");
}

// The simulator judges these lines as the history of a set.
static void Record(int process, string type, string f, object? value) =>
    Console.WriteLine(JsonSerializer.Serialize(new { process, type, f, value }));
