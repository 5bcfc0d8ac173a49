using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace Workers;

/// <summary>Each test starts an object, uses it and stops it. All of them pass with <c>dotnet test</c>.</summary>
public abstract class WorkerTests(bool isRepaired)
{
    [Fact]
    public async Task Writer_accepts_a_line()
    {
        var writer = new BatchWriter(Path.GetTempFileName(), isRepaired);
        writer.Start();
        await writer.AddAsync("one");
        await writer.StopAsync();
    }

    [Fact]
    public async Task Cleaner_runs_at_the_start()
    {
        using var cleaner = new Cleaner(isRepaired);
        using IHost host = new HostBuilder().ConfigureServices(services => services.AddSingleton<IHostedService>(cleaner)).Build();
        await host.StartAsync();
        await cleaner.Cleaned;
        await host.StopAsync();
    }

    [Fact]
    public async Task Lease_is_acquired()
    {
        await using var lease = new Lease(isRepaired);
        lease.Start();
        await lease.Acquired;
    }

    [Fact]
    public async Task Greeter_greets()
    {
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await using var greeter = new Greeter(isRepaired);
        await client.ConnectAsync(greeter.Start());
        Assert.Equal(1, await client.ReceiveAsync(new byte[1]));
    }
}

public sealed class Leaky() : WorkerTests(isRepaired: false);

public sealed class Repaired() : WorkerTests(isRepaired: true);
