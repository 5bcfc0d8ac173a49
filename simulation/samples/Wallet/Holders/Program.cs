// "pay API" is the workload, which runs while things fail. "audit API" is the check, which runs after they have healed.

using System.Net;
using System.Net.Http.Json;
using SimGraph.Checks;
using Wallet;

const int Wallets = 3;
using var http = new HttpClient { BaseAddress = new Uri(args[1]), Timeout = TimeSpan.FromSeconds(5) };
await (args[0] == "pay" ? UseWalletsAsync() : AuditAsync());

// Each wallet has two holders. Both deposit 50 cents at the same time, and then both try to withdraw 100.
async Task UseWalletsAsync()
{
    foreach (int first in Enumerable.Range(1, Wallets).Select(wallet => 10 * wallet))
    {
        await Task.WhenAll(PayAsync(new Payment(first + 1, first, 50)), PayAsync(new Payment(first + 2, first, 50)));
        await Task.WhenAll(PayAsync(new Payment(first + 3, first, -100)), PayAsync(new Payment(first + 4, first + 1, -100)));
    }
}

async Task PayAsync(Payment payment)
{
    if (await RetryAsync<Account>(() => http.PostAsJsonAsync("/payments", payment)) is { } paid)
    {
        Account? shown = await RetryAsync<Account>(() => http.GetAsync($"/accounts/{paid.Id}"));
        Check.Always(shown?.Version >= paid.Version, "balance-is-current", $"after {paid}, the service shows {shown}");
    }
}

async Task AuditAsync()
{
    (Account[] accounts, Payment[] payments) = (await RetryAsync<Books>(() => http.GetAsync("/books")))!;
    foreach ((int id, int count) in payments.CountBy(payment => payment.Id))
    {
        Check.Always(count == 1, "payment-booked-once", $"payment {id} was booked {count} times");
    }

    foreach (Account account in accounts)
    {
        int sum = payments.Where(payment => payment.AccountId == account.Id).Sum(payment => payment.Cents);
        Check.Always(account.Cents == sum, "balance-matches-payments", $"account {account.Id} has {account.Cents} cents instead of {sum}");
    }

    foreach (var wallet in accounts.GroupBy(account => account.WalletId, account => account.Cents))
    {
        Check.Always(wallet.Sum() >= 0, "wallet-is-covered", $"wallet {wallet.Key} has {wallet.Sum()} cents");
    }

    Check.Always(payments.Length == 3 * Wallets, "no-payment-is-lost", $"{payments.Length} payments were booked");
    Console.WriteLine($"{payments.Length} payments, {accounts.Sum(account => account.Cents)} cents left");
}

// Returns null if the service refuses the request.
static async Task<T?> RetryAsync<T>(Func<Task<HttpResponseMessage>> send) where T : class
{
    while (true)
    {
        try
        {
            using HttpResponseMessage answer = await send();
            bool isRefused = answer.StatusCode == HttpStatusCode.Conflict;
            return isRefused ? null : await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<T>();
        }
        catch (Exception exception) when (exception is HttpRequestException or TaskCanceledException)
        {
            await Task.Delay(500);
        }
    }
}
