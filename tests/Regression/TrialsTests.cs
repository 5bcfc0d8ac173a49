using System.Data.Common;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using SimGraph.Regression;
using SimGraph.Tests.Regression.Databases;
using SimGraph.Tests.Regression.Shops;
using Xunit;

namespace SimGraph.Tests.Regression;

/// <summary>The reports, options and refusals of <see cref="Trials"/>.</summary>
public sealed class TrialsTests(DatabaseServers servers)
{
    [Fact]
    public async Task A_finding_has_its_calls_source_lines_rows_and_rule()
    {
        await using Shop shop = await StartAsync();

        string text = (await Assert.ThrowsAsync<FindingException>(() => shop.TryAsync("/read-then-write", new()))).Message;

        Assert.StartsWith("error: POST /read-then-write has a lost update if two copies overlap", text, StringComparison.Ordinal);
        Assert.Matches(@"second → sqlite +UPDATE ""Products"" SET ""Stock"" = 4 .* ShopRoutes.cs:\d+", text);
        Assert.Matches(@"(?s)Stock 5 → 4.*Stock 5 → 3.*Rule: lost-update", text);
    }

    [Fact]
    public async Task A_pass_names_its_accepted_findings_and_what_only_the_simulator_checks()
    {
        await using Shop shop = await StartAsync();
        string? output = null;

        string text = await shop.TryAsync("/two-writes", new() { Accept = ["partial-write"], Output = report => output = report });

        Assert.Matches("(?s)^accepted: POST /two-writes .*Only `simgraph test --faults` checks: background workers", text);
        Assert.Equal(text, output);
        Assert.Throws<ArgumentException>(() => new TrialOptions { Accept = ["partial"] });
    }

    [Theory]
    [InlineData("POST /no-call", "No database call of POST /no-call was seen", "/no-call")]
    [InlineData("POST /refused", "The last has status 400", "/refused")]
    [InlineData("POST /atomc", "It sends: POST /atomic", "/atomic")]
    [InlineData("POST /atomic", "No request of the test was seen")]
    public async Task A_test_without_a_trial_is_inconclusive(string route, string reason, params string[] paths)
    {
        await using Shop shop = await StartAsync();

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => Trials.RunAsync(route, () => shop.PostAsync(paths)));

        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_database_in_a_file_gets_no_copy_of_the_request_unless_it_is_declared_disposable()
    {
        int requests = 0;
        await using Shop shop =
            await Shop.StartAsync(servers.NewDatabase(Provider.SqliteFile), (ShopDb db) => ShopRoutes.AddAsync(db, ++requests));

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom", new()));

        Assert.Contains("DisposableDatabase = true", failure.Message, StringComparison.Ordinal);
        Assert.Equal((1, 6), (requests, (await shop.ReadAsync()).Stock));
    }

    [Theory]
    [InlineData(false, "may or may not be one database")]
    [InlineData(true, "a further database, whose rows are not saved")]
    public async Task No_copy_writes_to_a_second_database_with_the_same_key(bool onlyAfterFailure, string reason)
    {
        using var first = new TestDatabase(servers.NewDatabase(Provider.SqliteFile));
        string file = first.Connection.DataSource;
        using var second = new TestDatabase(options => options.UseSqlite($"Data Source={Path.ChangeExtension(file, "DB")}"));
        await using Shop shop = await Shop.StartAsync(options => options.UseSqlite($"Data Source={file}"), async (ShopDb db) =>
        {
            Exception? failure = await Record.ExceptionAsync(() => ShopRoutes.AddAsync(db, 1));
            await using TestDatabase own = second.Connect();
            return failure is null && onlyAfterFailure ? 0 : await own.Database.ExecuteSqlRawAsync("insert into item values (1)");
        });
        second.Run("create table item (id)");
        string? report = null;

        Exception? refusal = await Record.ExceptionAsync(async () => report = await shop.TryAsync("/custom"));

        Assert.InRange(second.Run("select id from item").Length, 0, onlyAfterFailure ? 0 : 1);
        Assert.Contains(reason, report ?? refusal!.Message, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(VerdictTests.Providers), MemberType = typeof(VerdictTests))]
    public async Task The_trials_follow_a_database_that_the_test_creates_again(Provider provider)
    {
        await using Shop shop = await Shop.StartAsync(servers.NewDatabase(provider));

        var finding = await Assert.ThrowsAsync<FindingException>(() => Trials.RunAsync("POST /*", async () =>
        {
            await shop.PostAsync("/restock");
            await shop.UseAsync(static async db => await db.Database.EnsureDeletedAsync() && await db.Database.EnsureCreatedAsync());
            await shop.PostAsync("/two-writes");
        }, Shop.Disposable));

        Assert.Equal(["partial-write"], finding.Rules);
        Assert.Equal((4, 1), await shop.ReadAsync());
    }

    [Fact]
    public async Task A_file_that_the_test_deletes_stays_deleted()
    {
        await using Shop shop = await Shop.StartAsync(servers.NewDatabase(Provider.SqliteFile));

        await Trials.RunAsync("POST /restock", async () =>
        {
            await shop.PostAsync("/restock");
            await shop.UseAsync(static db => db.Database.EnsureDeletedAsync());
        }, Shop.Disposable);

        Assert.False(await shop.UseAsync(static db => db.Database.CanConnectAsync()));
    }

    [Fact]
    public async Task The_test_continues_with_the_rows_of_one_request_and_keeps_what_it_writes_later()
    {
        await using Shop shop = await StartAsync();

        await Assert.ThrowsAsync<FindingException>(() =>
            Trials.RunAsync("POST /two-writes", () => shop.PostAsync("/two-writes", "/restock")));

        Assert.Equal((7, 1), await shop.ReadAsync());
    }

    [Theory]
    [InlineData]
    [InlineData("/restock")]
    public async Task A_later_write_outside_EF_Core_is_kept(params string[] laterPaths)
    {
        using var database = new TestDatabase(servers.NewDatabase(Provider.SqliteInMemory));
        await using Shop shop = await Shop.StartAsync(options => options.UseSqlite(database.Connection));

        await Trials.RunAsync("POST /restock", async () =>
        {
            await shop.PostAsync("/restock");
            database.Run("update Products set Stock = 7 where Id = 2");
            await shop.PostAsync(laterPaths);
        }, Shop.Disposable);

        Assert.Equal(7, (await shop.ReadAsync(product: 2)).Stock);
    }

    [Fact]
    public async Task A_failure_of_the_test_counts_only_before_the_trials()
    {
        await using Shop shop = await StartAsync();

        await Assert.ThrowsAsync<FormatException>(() => FailAfterAsync("/restock"));
        Assert.Matches("Not checked: .* later requests were neither sent nor tried.*: wrong", await FailAfterAsync("/atomic"));

        Task<string> FailAfterAsync(string path) => Trials.RunAsync("POST /atomic", async () =>
        {
            await shop.PostAsync(path);
            throw new FormatException("wrong");
        }, Shop.Disposable);
    }

    [Theory]
    [InlineData("/custom", "/restock")]
    [InlineData("/restock", "/custom")]
    public async Task A_request_overlaps_with_an_earlier_or_later_partner(params string[] paths)
    {
        // The condition protects it from its own copy, but not from a restock.
        await using Shop shop = await StartAsync(async (ShopDb db) =>
        {
            int stock = (await db.Products.SingleAsync(one => one.Id == 1)).Stock;
            int changed = await db.Products.Where(one => one.Id == 1 && one.Stock >= stock)
                .ExecuteUpdateAsync(set => set.SetProperty(one => one.Stock, stock - 1));
            return changed == 1 ? Results.Ok() : Results.Conflict();
        });
        await shop.TryAsync("/custom");

        var finding = await Assert.ThrowsAsync<FindingException>(() =>
            Trials.RunAsync("POST /custom", () => shop.PostAsync(paths), new() { OverlapsWith = "POST /restock" }));

        Assert.Contains("has a lost update if it overlaps with POST /restock", finding.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(429)]
    [InlineData(400)]
    public async Task The_trials_wait_for_a_rate_limiter(int refusal)
    {
        int permits = 2;
        await using Shop shop = await StartAsync(async (ShopDb db) =>
            Interlocked.Decrement(ref permits) < 0 ? Results.StatusCode(refusal) : await ShopRoutes.ReadThenWriteAsync(db));
        var options = new TrialOptions { Wait = time => permits = time >= TimeSpan.FromSeconds(10) ? 2 : permits };

        FindingException finding = await Assert.ThrowsAsync<FindingException>(() => shop.TryAsync("/custom", options));

        Assert.Equal(["lost-update"], finding.Rules);
    }

    [Fact]
    public async Task Larger_amounts_reach_the_end_of_a_large_stock()
    {
        await using Shop shop = await StartAsync(async (int count, ShopDb db) =>
            await db.Products.AnyAsync(one => one.Id == 2 && one.Stock >= count)
                ? Results.Ok(await ShopRoutes.AddAsync(db, -count, product: 2))
                : Results.Conflict());

        FindingException finding =
            await Assert.ThrowsAsync<FindingException>(() => Trials.RunAsync("POST /custom", () => shop.PostAsync("/custom?count=2")));

        Assert.Contains("Stock 2 → -2", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_request_overlaps_with_one_that_it_excludes()
    {
        await using Shop shop = await StartAsync(async (int id, ShopDb db) =>
            await db.Products.AnyAsync(one => one.Id != id && one.Stock > 0)
                ? Results.Ok(await db.Products.Where(one => one.Id == id).ExecuteUpdateAsync(set => set.SetProperty(one => one.Stock, 0)))
                : Results.Conflict());

        FindingException finding = await Assert.ThrowsAsync<FindingException>(() =>
            Trials.RunAsync("POST /custom", () => shop.PostAsync("/custom?id=1", "/custom?id=2"), new() { OverlapsWith = "POST /custom" }));

        Assert.Contains("if it overlaps with another request of this route", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_call_throws_a_DbException_and_a_mistake_in_its_handler_is_reported()
    {
        await using Shop shop = await StartAsync(async (ShopDb db) =>
        {
            try
            {
                return await ShopRoutes.AddAsync(db, 1);
            }
            catch (DbException failure)
            {
                return failure.InnerException!.HResult;
            }
        });

        var finding = await Assert.ThrowsAsync<FindingException>(() =>
            shop.TryAsync("/custom", new() { FailOn = ["unrelated-exception"] }));

        Assert.Matches(@"(?s)NullReferenceException.*TrialsTests.cs:\d+", finding.Message);
    }

    [Fact]
    public async Task A_request_that_the_host_remembers_is_inconclusive()
    {
        int requests = 0;
        await using Shop shop = await StartAsync(async (ShopDb db) => requests++ == 0 ? await ShopRoutes.RecordAsync(db) : Results.Ok());

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => shop.TryAsync("/custom"));

        Assert.Contains("writes nothing", failure.Message, StringComparison.Ordinal);
    }

    private Task<Shop> StartAsync(Delegate? custom = null) => Shop.StartAsync(servers.NewDatabase(Provider.SqliteInMemory), custom);
}
