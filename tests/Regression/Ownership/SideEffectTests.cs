using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Regression;
using SimGraph.Regression.Databases;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression.Ownership;

/// <summary>A request is not repeated if it has an effect that the package sees and cannot undo.</summary>
public sealed class SideEffectTests(DatabaseServers servers)
{
    private const string Note = "insert into diary values (1)", Count = "select count(*) from diary";

    public static IEnumerable<TheoryDataRow<Provider>> Providers => ConcurrencyTests.SharedDatabases();

    [Theory]
    [MemberData(nameof(Providers))]
    public async Task A_second_database_outside_EF_Core_gets_only_the_write_of_the_test(Provider provider)
    {
        using TestDatabase kept = NewDiary(provider);
        await using Shop shop = await StartAsync(async (ShopDb db) => kept.Run($"{Note}; select {await ShopRoutes.AddAsync(db, 1)}"));

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("outside EF Core", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["1"], kept.Run(Count));
    }

    [Fact]
    public async Task A_file_that_only_a_failed_copy_writes_is_not_changed()
    {
        using TestDatabase kept = NewDiary(Provider.SqliteFile);
        await using Shop shop = await StartAsync(async (ShopDb db) =>
            await Record.ExceptionAsync(() => ShopRoutes.AddAsync(db, 1)) is null ? [] : kept.Run(Note));

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("outside EF Core", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["0"], kept.Run(Count));
        Assert.Equal((5, 0), await shop.ReadAsync());
    }

    [Theory]
    [MemberData(nameof(TestDatabase.Providers), MemberType = typeof(TestDatabase))]
    public async Task A_lost_update_that_bypasses_EF_Core_does_not_pass(Provider provider)
    {
        string table = provider == Provider.MariaDb ? "Products set Stock" : "\"Products\" set \"Stock\"";
        await using Shop shop = await Shop.StartAsync(servers.NewDatabase(provider), async (ShopDb db) =>
        {
            int stock = (await db.Products.FindAsync(1))!.Stock;
            await db.Database.OpenConnectionAsync();
            new SqlSession(db.Database.GetDbConnection(), 0).Execute($"update {table} = {stock - 1}");
            return await ShopRoutes.RecordAsync(db);
        });

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Matches("without an observed write|outside EF Core", failure.Message);
        Assert.Equal((4, 1), await shop.ReadAsync());
    }

    [Theory]
    [InlineData(true, true, "1")]
    [InlineData(true, false, "1")]
    [InlineData(false, true, "2")]
    public async Task A_worker_that_writes_to_an_undeclared_file_ends_the_trials(bool isOfHost, bool usesEfCore, string writes)
    {
        using TestDatabase kept = NewDiary(Provider.SqliteFile);
        var worker = new Worker();
        await using Shop shop = await StartAsync(
            async (ShopDb db) =>
            {
                await ShopRoutes.AddAsync(db, 1);
                worker.Run(() => _ = usesEfCore ? kept.Database.ExecuteSqlRaw(Note) : kept.Run(Note).Length);
            },
            services => services.AddSingleton<IHostedService>(isOfHost ? worker : new Worker()));

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom", new()));

        Assert.Contains("A worker writes to", failure.Message, StringComparison.Ordinal);
        Assert.Equal([writes], kept.Run(Count));
        await shop.TryAsync("/custom");
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task Work_that_begins_after_the_trials_cannot_write_to_an_undeclared_file(bool isOfHost, bool usesEfCore)
    {
        using TestDatabase kept = NewDiary(Provider.SqliteFile);
        var worker = new Worker();
        await using Shop shop = await StartAsync(
            (ShopDb db) =>
            {
                worker = isOfHost ? worker : new Worker();
                return ShopRoutes.AddAsync(db, 1);
            },
            services => services.AddSingleton<IHostedService>(worker));
        void Write() => _ = usesEfCore ? kept.Database.ExecuteSqlRaw(Note) : kept.Run(Note).Length;
        await shop.TryAsync("/custom", new() { Output = static _ => { } });

        Assert.NotNull(Record.Exception(() => worker.Run(Write)));
        Assert.Equal(["0"], kept.Run(Count));

        // Neither the test itself is restricted, nor a worker after the declaration.
        Write();
        await shop.TryAsync("/custom");
        worker.Run(Write);
        Assert.Equal(["2"], kept.Run(Count));
    }

    [Theory]
    [InlineData("/custom", "/restock")]
    [InlineData("/restock", "/custom")]
    public async Task A_partner_that_writes_to_the_content_root_is_not_repeated(string first, string second)
    {
        DirectoryInfo root = Directory.CreateTempSubdirectory("simgraph-content-");
        await using Shop shop = await Shop.StartAsync(
            servers.NewDatabase(Provider.SqliteInMemory),
            async (ShopDb db) => File.AppendAllText(Path.Join(root.FullName, "log.txt"), $"{await ShopRoutes.AddAsync(db, 1)}"),
            contentRoot: root.FullName);

        await Assert.ThrowsAsync<InconclusiveException>(() =>
            Trials.RunAsync("POST /restock", () => shop.PostAsync(first, second), new() { OverlapsWith = "POST /custom" }));

        Assert.Equal("1", await File.ReadAllTextAsync(Path.Join(root.FullName, "log.txt"), TestContext.Current.CancellationToken));
        root.Delete(recursive: true);
    }

    [Theory]
    [InlineData("/custom", "/restock")]
    [InlineData("/restock", "/custom")]
    public async Task A_partner_that_writes_to_a_server_outside_EF_Core_is_not_repeated(string first, string second)
    {
        using TestDatabase kept = NewDiary(Provider.PostgreSql);
        await using Shop shop = await StartAsync(async (ShopDb db) => kept.Run($"{Note}; select {await ShopRoutes.AddAsync(db, 1)}"));

        await Assert.ThrowsAsync<InconclusiveException>(() =>
            Trials.RunAsync("POST /restock", () => shop.PostAsync(first, second), new() { OverlapsWith = "POST /custom" }));

        Assert.Equal(["1"], kept.Run(Count));
    }

    [Fact]
    public async Task A_request_that_writes_to_the_content_root_is_repeated_only_if_that_is_disposable()
    {
        DirectoryInfo root = Directory.CreateTempSubdirectory("simgraph-content-");
        string kept = Path.Join(root.FullName, "2.txt");
        await File.WriteAllTextAsync(kept, "kept", TestContext.Current.CancellationToken);
        await using Shop shop = await Shop.StartAsync(
            options => options.UseSqlite($"Data Source={Path.Join(root.FullName, "shop.db")};Pooling=false"),
            async (ShopDb db) =>
            {
                await ShopRoutes.RecordAsync(db);
                await File.WriteAllTextAsync(Path.Join(root.FullName, $"{db.Sales.Local.Single().Id}.txt"), "sold");
            },
            contentRoot: root.FullName);
        await shop.TryAsync("/restock");

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("1.txt has changed", failure.Message, StringComparison.Ordinal);
        Assert.Equal("kept", await File.ReadAllTextAsync(kept, TestContext.Current.CancellationToken));
        await shop.TryAsync("/custom", Shop.Disposable with { DisposableContentRoot = true });
        root.Delete(recursive: true);
    }

    private TestDatabase NewDiary(Provider provider)
    {
        var diary = new TestDatabase(servers.NewDatabase(provider));
        diary.Run("create table diary (n int)");
        return diary;
    }

    private Task<Shop> StartAsync(Delegate custom, Action<IServiceCollection>? services = null) =>
        Shop.StartAsync(servers.NewDatabase(Provider.SqliteInMemory), custom, services);

    /// <summary>Works in the execution context in which it has started, and at once, so that no test depends on its speed.</summary>
    private sealed class Worker : IHostedService
    {
        private ExecutionContext _context = ExecutionContext.Capture()!;

        public void Run(Action work) => ExecutionContext.Run(_context, _ => work(), state: null);

        public Task StartAsync(CancellationToken cancellationToken) => Task.FromResult(_context = ExecutionContext.Capture()!);

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
