using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace SimGraph.Tests.Interception;

/// <summary>A web service that knows nothing of the simulator.</summary>
internal static class Shop
{
    public static WebApplication Build(WebApplicationBuilder builder, List<string> orders, ShopBug bug = ShopBug.None)
    {
        WebApplication app = builder.Build();
        app.MapPost("/orders/{key}", async (string key) =>
        {
            if (bug == ShopBug.RepeatsOrder || !orders.Contains(key))
            {
                orders.Add(key);
            }

            Task mail = SendMailAsync();
            await (bug == ShopBug.ForgetsMail ? Task.CompletedTask : mail);
            return Results.Ok(new { Id = Guid.NewGuid(), Placed = DateTime.UtcNow });
        });
        return app;
    }

    private static async Task SendMailAsync() => await Task.Delay(50);
}
