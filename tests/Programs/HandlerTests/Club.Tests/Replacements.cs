using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using NSubstitute;
using Xunit;

namespace Club.Tests;

/// <summary>Each test replaces or skips what makes its handler correct.</summary>
public sealed class Replacements
{
    [Fact]
    public Task Faked_lock() => RunAsync(ServiceLifetime.Scoped, static scope => scope.GetRequiredService<Bonuses>().GrantAsync());

    [Fact]
    public Task Skipped_pipeline() => RunAsync(
        ServiceLifetime.Scoped, static scope => scope.GetRequiredService<SignUps>().Handle(new Join(new() { Name = "bob" }), default));

    [Fact]
    public Task Shared_context() => RunAsync(
        ServiceLifetime.Singleton, static scope => scope.GetRequiredService<Wallets>().TransferAtomicallyAsync(1), "bob");

    private static async Task RunAsync(ServiceLifetime lifetime, Func<IServiceProvider, Task> act, params string[] others)
    {
        await using var connection = new SqliteConnection("Data Source=:memory:");
        await connection.OpenAsync();
        await using ServiceProvider services = new ServiceCollection()
            .AddDbContext<ClubDb>(options => options.UseSqlite(connection), lifetime)
            .AddSingleton(Substitute.For<ILocks>()).AddSingleton(Substitute.For<IMail>())
            .AddScoped<Bonuses>().AddScoped<SignUps>().AddScoped<Wallets>()
            .BuildServiceProvider();
        await using AsyncServiceScope scope = services.CreateAsyncScope();
        ClubDb db = scope.ServiceProvider.GetRequiredService<ClubDb>();
        await db.Database.EnsureCreatedAsync();
        db.AddRange(others.Prepend("ada").Select(static name => new Member { Name = name }));
        await db.SaveChangesAsync();
        await act(scope.ServiceProvider);
    }
}
