using Microsoft.EntityFrameworkCore;

namespace Store.Api;

/// <summary>Bug 5: a repeated payment charges the customer again. The repair is an idempotency key.</summary>
internal static class Orders
{
    private const int MaxAttempts = 3;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);

    public static async Task PayAsync(int id, StoreDb db, HttpClient payments, Edition edition)
    {
        Order order = await db.Orders.SingleAsync(order => order.Id == id);
        for (int attempt = 1; !order.IsPaid; attempt++)
        {
            using var charge = new HttpRequestMessage(HttpMethod.Post, "/charges") { Content = JsonContent.Create(new { order.Id }) };
            if (edition.IsRepaired)
            {
                charge.Headers.Add("Idempotency-Key", $"order-{id}");
            }

            try
            {
                using HttpResponseMessage response = await payments.SendAsync(charge);
                response.EnsureSuccessStatusCode();
                order.IsPaid = true;
            }
            catch (Exception e) when (e is HttpRequestException or TaskCanceledException && attempt < MaxAttempts)
            {
                await Task.Delay(RetryDelay);
            }
        }

        await db.SaveChangesAsync();
    }
}
