using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Regression;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression;

/// <summary>Locks in memory, workers, parallel tests and the clock cause no false finding.</summary>
public sealed class ConcurrencyTests(DatabaseServers servers)
{
    [Fact]
    public async Task An_order_that_a_lock_in_memory_prevents_is_reported_as_not_checked()
    {
        using var mutex = new SemaphoreSlim(1);
        await using Shop shop = await StartAsync((ShopDb db) => RecordAloneAsync(db, mutex));

        // The test's second request must not keep the lock during the trials.
        string report = await Trials.RunAsync(
            "POST /custom", () => Task.WhenAll(shop.PostAsync("/custom"), shop.PostAsync("/custom")), Shop.Disposable);

        Assert.Matches("Not checked: .* a lock in memory", report);
    }

    [Fact]
    public async Task A_lock_in_memory_around_only_the_write_does_not_hide_a_lost_update()
    {
        using var mutex = new SemaphoreSlim(1);
        await using Shop shop = await StartAsync(async (ShopDb db) =>
        {
            (await db.Products.FindAsync(1))!.Stock--;
            return await RecordAloneAsync(db, mutex);
        });

        Assert.Equal(["lost-update"], (await Assert.ThrowsAsync<FindingException>(() => shop.TryAsync("/custom"))).Rules);
    }

    [Theory]
    [MemberData(nameof(SharedDatabases))]
    public async Task A_parallel_test_neither_disturbs_the_trials_nor_loses_a_write(Provider provider)
    {
        await using Shop shop = await Shop.StartAsync(servers.NewDatabase(provider));
        TaskCompletionSource begun = new(TaskCreationOptions.RunContinuationsAsynchronously), running = new(), ended = new();
        Task<int> parallel = RestockUntilEndAsync();

        Exception? failure = await Record.ExceptionAsync(() => Trials.RunAsync("POST /*", SellAsync, Shop.Disposable));
        ended.SetResult();

        Assert.Equal(1000 + await parallel, (await shop.ReadAsync(product: 2)).Stock);
        Assert.Null(failure);

        async Task SellAsync()
        {
            begun.SetResult();
            await Task.WhenAny(running.Task, parallel);
            await Task.Yield();
            await shop.PostAsync("/atomic");
        }

        async Task<int> RestockUntilEndAsync()
        {
            await begun.Task;
            int count = 0;
            for (; !ended.Task.IsCompleted; count++)
            {
                await shop.PostAsync("/other-product");
                running.TrySetResult();
            }

            return count;
        }
    }

    [Fact]
    public async Task Rows_that_a_worker_might_repair_are_a_finding_only_if_the_test_says_so()
    {
        await using Shop shop = await StartAsync(custom: null, static services => services.AddHostedService<Reconciler>());

        var undecided = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/swallows"));

        Assert.Contains("workers such as Reconciler", undecided.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<FindingException>(() => shop.TryAsync("/swallows", Shop.Disposable with { FailOn = ["lost-write"] }));
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(1, false)]
    public async Task Parallel_calls_and_unawaited_writes_are_inconclusive(int tasks, bool awaits)
    {
        ConcurrentQueue<Task> writes = [];
        Action<DbContextOptionsBuilder> database = servers.NewDatabase(Provider.SqliteFile);
        await using Shop shop = await Shop.StartAsync(database, async (ShopDb db) =>
        {
            await ShopRoutes.AddAsync(db, 1);
            Task all = Task.WhenAll(Enumerable.Range(0, tasks).Select(_ => Task.Run(() => RecordInOwnContextAsync(database))));
            writes.Enqueue(all);
            await (awaits ? all : Task.CompletedTask);
        });

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));
        await Task.WhenAll(writes).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.Matches("their order depends on the machine's speed. One is 'INSERT", failure.Message);
    }

    [Fact]
    public async Task A_call_of_an_interceptor_is_not_parallel_to_the_intercepted_one()
    {
        await using Shop shop = await Shop.StartAsync(
            servers.NewDatabase(Provider.SqliteInMemory) + (static options => options.AddInterceptors(new ReadBeforeCommit())));

        Assert.DoesNotContain("Not checked", await shop.TryAsync("/atomic"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cancelled_begin_or_commit_is_not_parallel_to_the_next_call()
    {
        var cancelled = new CancellationToken(canceled: true);
        await using Shop shop = await StartAsync(async (ShopDb db) =>
        {
            await Record.ExceptionAsync(() => db.Database.BeginTransactionAsync(cancelled));
            await using (var transaction = await db.Database.BeginTransactionAsync())
            {
                await Record.ExceptionAsync(() => transaction.CommitAsync(cancelled));
                await db.Sales.CountAsync();
            }

            return await ShopRoutes.ReadThenWriteAsync(db);
        });

        Assert.Equal(["lost-update"], (await Assert.ThrowsAsync<FindingException>(() => shop.TryAsync("/custom"))).Rules);
    }

    [Fact]
    public async Task A_time_in_whole_seconds_differs_between_the_references()
    {
        List<long> times = [];
        await using Shop shop = await StartAsync((ShopDb db) =>
        {
            times.Add(DateTimeOffset.UtcNow.ToUnixTimeSeconds());
            return ShopRoutes.RecordAsync(db, times[^1]);
        });

        await shop.TryAsync("/custom");

        // The original comes first, then one copy, and then sequences of two.
        Assert.NotEqual(times[3], times[4]);
    }

    [Fact]
    public async Task A_handler_that_calls_another_test_host_keeps_its_HttpContext()
    {
        var accessor = new HttpContextAccessor();
        bool hasContext = false;
        await using Shop inner = await StartAsync(custom: null, static services => services.AddHttpContextAccessor());
        await using Shop outer = await StartAsync(CallInnerAsync, static services => services.AddHttpContextAccessor());

        await outer.PostAsync("/custom");

        Assert.True(hasContext);

        async Task CallInnerAsync()
        {
            await inner.PostAsync("/no-call");
            hasContext = accessor.HttpContext is not null;
        }
    }

    // Threads cannot share the one connection of a database in memory.
    public static IEnumerable<TheoryDataRow<Provider>> SharedDatabases() =>
        VerdictTests.Providers.Where(static row => row.Data != Provider.SqliteInMemory);

    private static async Task<IResult> RecordAloneAsync(ShopDb db, SemaphoreSlim mutex)
    {
        await mutex.WaitAsync();
        try
        {
            return await ShopRoutes.RecordAsync(db);
        }
        finally
        {
            mutex.Release();
        }
    }

    private static async Task RecordInOwnContextAsync(Action<DbContextOptionsBuilder> database)
    {
        var builder = new DbContextOptionsBuilder<ShopDb>();
        database(builder);
        await using var db = new ShopDb(builder.Options);
        await ShopRoutes.RecordAsync(db);
    }

    private Task<Shop> StartAsync(Delegate? custom, Action<IServiceCollection>? services = null) =>
        Shop.StartAsync(servers.NewDatabase(Provider.SqliteInMemory), custom, services);

    private sealed class ReadBeforeCommit : DbTransactionInterceptor
    {
        public override async ValueTask<InterceptionResult> TransactionCommittingAsync(
            DbTransaction transaction, TransactionEventData eventData, InterceptionResult result, CancellationToken cancellationToken)
        {
            await eventData.Context!.Set<ShopDb.Sale>().CountAsync(cancellationToken);
            return result;
        }
    }

    private sealed class Reconciler : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }
}
