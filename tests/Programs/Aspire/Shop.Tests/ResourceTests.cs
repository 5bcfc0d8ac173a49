using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Npgsql;
using StackExchange.Redis;
using Xunit;

public sealed class ResourceTests
{
    [Fact]
    public async Task Uses_its_servers()
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.Shop_AppHost>();
        builder.CreateResourceBuilder<PostgresServerResource>("postgres").WithContainerFiles(
            "/docker-entrypoint-initdb.d", [new ContainerFile { Name = "clerk.sql", Contents = "create role clerk" }]);
        await using DistributedApplication app = await builder.BuildAsync();
        await app.StartAsync();
        await app.ResourceNotifications.WaitForResourceHealthyAsync("orders");
        await app.ResourceNotifications.WaitForResourceHealthyAsync("cache");

        await using var orders = NpgsqlDataSource.Create((await app.GetConnectionStringAsync("orders"))!);
        await using NpgsqlCommand query =
            orders.CreateCommand("select current_database() || count(*) from pg_roles where rolname in ('auditor', 'clerk')");
        await using var cache = await ConnectionMultiplexer.ConnectAsync((await app.GetConnectionStringAsync("cache"))!);

        Assert.Equal("shop-orders2", await query.ExecuteScalarAsync());
        Assert.Equal(1, await cache.GetDatabase().StringIncrementAsync("visits"));
    }

    [Fact]
    public async Task Waits_for_a_project()
    {
        await using DistributedApplication app = await StartAsync();
        await app.ResourceNotifications.WaitForResourceAsync("migration", "Finished").WaitAsync(TimeSpan.FromSeconds(1));
    }

    [Fact]
    public async Task Calls_a_project()
    {
        await using DistributedApplication app = await StartAsync();
        using HttpClient client = app.CreateHttpClient("api");
        await client.GetStringAsync("/health");
    }

    [Fact]
    public async Task Has_a_container_that_waits()
    {
        await using DistributedApplication app = await StartAsync(static builder =>
            builder.AddRedis("unused").WaitFor(builder.CreateResourceBuilder<ProjectResource>("api")));
    }

    [Fact]
    public async Task Fails_by_itself()
    {
        await using DistributedApplication app = await StartAsync();
        await app.ResourceNotifications.WaitForResourceHealthyAsync("cache");
        Assert.Fail("The total is wrong.");
    }

    [Fact]
    public async Task Needs_the_image_of_sql_server()
    {
        await using DistributedApplication app =
            await StartAsync(static builder => builder.AddContainer("sql", "mcr.microsoft.com/mssql/server"));
        await app.ResourceNotifications.WaitForResourceHealthyAsync("sql");
    }

    private static async Task<DistributedApplication> StartAsync(Action<IDistributedApplicationBuilder>? configure = null)
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.Shop_AppHost>();
        configure?.Invoke(builder);
        DistributedApplication app = await builder.BuildAsync();
        await app.StartAsync();
        return app;
    }
}
