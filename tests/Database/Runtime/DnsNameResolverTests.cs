using System.Net;
using System.Net.Sockets;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using Xunit;

namespace SimGraph.Tests.Runtime;

public sealed class DnsNameResolverTests
{
    [Fact]
    public async Task Callers_share_the_lookup_of_a_name_and_cancel_independently()
    {
        var lookups = new List<TaskCompletionSource<IPAddress[]>>();
        var names = new DnsNameResolver(_ =>
        {
            lookups.Add(new TaskCompletionSource<IPAddress[]>(TaskCreationOptions.RunContinuationsAsynchronously));
            return lookups[^1].Task;
        });
        using var impatient = new CancellationTokenSource();
        Task<IReadOnlyList<string>> first = names.ResolveAsync("slow.test", impatient.Token).AsTask();
        Task<IReadOnlyList<string>> second = names.ResolveAsync("SLOW.test", TestContext.Current.CancellationToken).AsTask();

        impatient.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        Assert.Single(lookups);
        lookups[0].SetResult([IPAddress.Parse("192.0.2.9"), IPAddress.Parse("192.0.2.10")]);
        Assert.Equal(["192.0.2.10", "192.0.2.9"], await second);

        Task<IReadOnlyList<string>> later = names.ResolveAsync("slow.test", TestContext.Current.CancellationToken).AsTask();
        Assert.Equal(2, lookups.Count);
        lookups[1].SetException(new SocketException((int)SocketError.TryAgain));
        Assert.Equal(NetworkError.Unreachable, (await Assert.ThrowsAsync<NetworkException>(() => later)).Error);
    }
}
