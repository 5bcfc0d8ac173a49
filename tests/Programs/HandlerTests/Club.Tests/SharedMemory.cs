using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using NSubstitute;
using Xunit;

namespace Club.Tests;

public sealed class SharedMemory
{
    [Fact]
    public async Task Routes()
    {
        IGuestBook mock = Substitute.For<IGuestBook>();
        mock.LoadAsync().Returns([]);
        await using var factory = new WebApplicationFactory<Wallets>();
        using HttpClient client = factory.WithWebHostBuilder(host => host.ConfigureServices(all => all
            .AddDbContext<ClubDb>(static options => options.UseInMemoryDatabase("lobby"), ServiceLifetime.Singleton)
            .AddSingleton(Substitute.For<IMail>())
            .AddSingleton(static _ => new HttpClient())
            .AddSingleton<Lobby>().AddSingleton(mock).AddSingleton<IGuestBook, FakeBook>())).CreateClient();
        string[] paths =
            ["names", "visits", "tickets", "groups", "sound/names", "sound/guests", "sound/seats", "sound/login", "door", "sound/members"];
        foreach (string path in paths)
        {
            await client.GetStringAsync(path);
        }
    }

    [Fact]
    public async Task Context()
    {
        await using var db = new ClubDb(new DbContextOptionsBuilder<ClubDb>().UseInMemoryDatabase("two").Options);
        await Task.WhenAll(Task.Run(() => db.Members.Count()), Task.Run(() => db.Members.Count()));
    }

    [Fact]
    public Task Locks()
    {
        object left = new(), right = new();
        return Task.WhenAll(Task.Run(() => Take(left, right)), Task.Run(() => Take(right, left)));

        static void Take(object outer, object inner)
        {
            lock (outer)
            {
                lock (inner)
                {
                }
            }
        }
    }

    [Fact]
    public async Task Singleton()
    {
        await using ServiceProvider services =
            new ServiceCollection().AddSingleton<Price>().AddTransient(typeof(Bill<>)).BuildServiceProvider();
        await Task.WhenAll(Task.Run(services.GetRequiredService<Bill<int>>), Task.Run(services.GetRequiredService<Bill<long>>));
    }

    private sealed class Price
    {
        public int Cents { get; set; } = 1;
    }

    private sealed class Bill<T>(Price price)
    {
        public int Cents { get; } = price.Cents;
    }

    private sealed class FakeBook : IGuestBook
    {
        private readonly List<string> _guests = [];
        private int _calls;

        public Task<List<string>> LoadAsync()
        {
            _calls++;
            return Task.FromResult(_guests);
        }
    }
}
