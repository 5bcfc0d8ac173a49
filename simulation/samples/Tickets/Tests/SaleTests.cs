using System.Net.Http.Json;
using Xunit;

namespace Tickets.Tests;

public sealed class SaleTests(TicketsFactory factory) : IClassFixture<TicketsFactory>
{
    [Fact]
    public async Task A_sale_takes_one_seat()
    {
        using HttpClient client = factory.CreateClient();

        using HttpResponseMessage sale = await client.PostAsync("/shows/1/tickets", null);

        sale.EnsureSuccessStatusCode();
        Show? show = await client.GetFromJsonAsync<Show>("/shows/1");
        Assert.Equal(99, show?.FreeSeats);
    }
}
