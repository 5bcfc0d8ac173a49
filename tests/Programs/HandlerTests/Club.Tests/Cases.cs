using Grpc.Net.Client;
using MediatR;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using NSubstitute;
using Xunit;

namespace Club.Tests;

public sealed class Cases
{
    [Fact]
    public async Task Shared_connection()
    {
        await using var connection = new SqliteConnection("Data Source=:memory:");
        await connection.OpenAsync();
        await RunAsync(options => options.UseSqlite(connection), new FakeMail());
    }

    [Fact]
    public Task InMemory_provider() => RunAsync(
        static options => options.UseInMemoryDatabase("club")
            .ConfigureWarnings(static warnings => warnings.Ignore(InMemoryEventId.TransactionIgnoredWarning)),
        Substitute.For<IMail>());

    private static async Task RunAsync(Action<DbContextOptionsBuilder> database, IMail mail)
    {
        await using var factory = new WebApplicationFactory<Wallets>();
        WebApplicationFactory<Wallets> app =
            factory.WithWebHostBuilder(host => host.ConfigureServices(all => all.AddDbContext<ClubDb>(database).AddSingleton(mail)));
        await using AsyncServiceScope scope = app.Services.CreateAsyncScope();
        ClubDb db = scope.ServiceProvider.GetRequiredService<ClubDb>();
        Wallets wallets = scope.ServiceProvider.GetRequiredService<Wallets>();
        await db.Database.EnsureCreatedAsync();
        wallets.Open("ada");

        Assert.Equal(2, await SendAsync(app.Services, new Join(new Member { Name = "bob" })));
        Assert.True(await SendAsync(app.Services, new Found("chess")));
        using var channel = GrpcChannel.ForAddress("http://localhost", new() { HttpHandler = app.Server.CreateHandler() });
        Assert.NotEmpty((await new Desk.DeskClient(channel).RedeemAsync(new Ticket { Code = "ada" })).Code);
        await wallets.TransferAsync(30);
        await wallets.TransferAtomicallyAsync(30);
        await wallets.AddAsync(await db.Members.FirstAsync(), 5);
    }

    private static async Task<T> SendAsync<T>(IServiceProvider services, IRequest<T> request)
    {
        await using AsyncServiceScope scope = services.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<ISender>().Send(request);
    }

    private sealed class FakeMail : IMail
    {
        public Task SendAsync(string receiver) => Task.CompletedTask;
    }
}
