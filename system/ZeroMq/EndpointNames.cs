// NetMQ would resolve a name itself: on the thread that all sockets of a platform share, for as long as the name service takes, once, and
// with the first address for good. So it is given IP addresses only, and the names are kept here: looked up again now and then, and of
// several hosts one is taken that answers.

using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.ZeroMq;

/// <summary>Finds the IP addresses of the names that the sockets of a platform bind to and connect to. Thread-safe.</summary>
internal sealed class EndpointNames(INameResolver names, TimeProvider clock)
{
    /// <summary>How long the hosts of a name may take to answer, and how often a name that is connected to is looked up again.</summary>
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LookUpInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly SocketNetwork _network = new(names, clock);
    private readonly PoolTaskHost _tasks = new(clock, NullLogger.Instance);

    /// <summary>TCP connections that use the same names.</summary>
    public INetwork Network => _network;

    /// <summary>False for what NetMQ needs not to look up.</summary>
    public static bool IsName(NetworkAddress address) => address.Host != "*" && !IPAddress.TryParse(address.Host, out _);

    /// <summary>An address as NetMQ writes it.</summary>
    public static string EndpointOf(NetworkAddress address) =>
        address.Host.Contains(':', StringComparison.Ordinal) && address.Host[0] != '['
        ? $"tcp://[{address.Host}]:{address.Port}"
        : $"tcp://{address}";

    /// <summary>A scope for the names of one socket.</summary>
    public TaskScope OpenScope() => new(_tasks, "names");

    /// <summary>The addresses that a name stands for; IPv4 first, as NetMQ prefers it.</summary>
    /// <exception cref="NetworkException">The name does not resolve.</exception>
    public async Task<IReadOnlyList<NetworkAddress>> ResolveAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        IReadOnlyList<string> hosts = IsName(address) ? await names.ResolveAsync(address.Host, cancellationToken) : [address.Host];
        return [
            .. hosts.OrderBy(static host => host.Contains(':', StringComparison.Ordinal)).Select(host => address with { Host = host })];
    }

    /// <summary>Keeps a socket connected to a host of a name until it is cancelled.</summary>
    /// <param name="address">The name.</param>
    /// <param name="move">Connects to the second address, after it has left the first.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public async Task FollowAsync(
        NetworkAddress address, Func<NetworkAddress?, NetworkAddress, Task> move, CancellationToken cancellationToken)
    {
        NetworkAddress? current = null;
        while (true)
        {
            TimeSpan pause = LookUpInterval;
            try
            {
                IReadOnlyList<NetworkAddress> hosts = await ResolveAsync(address, cancellationToken);
                if (current is not { } used || !hosts.Contains(used) || (hosts.Count > 1 && !await AnswersAsync(used, cancellationToken)))
                {
                    // Nobody needs to be there yet when there is no choice.
                    NetworkAddress next = hosts.Count == 1 ? hosts[0] : await FindAsync(address, cancellationToken);
                    await move(current, next);
                    current = next;
                }
            }
            catch (NetworkException)
            {
                pause = RetryInterval;
            }

            await clock.DelayAsync(pause, cancellationToken);
        }
    }

    private async Task<bool> AnswersAsync(NetworkAddress host, CancellationToken cancellationToken)
    {
        try
        {
            await FindAsync(host, cancellationToken);
            return true;
        }
        catch (NetworkException)
        {
            return false;
        }
    }

    /// <summary>The first host of a name that takes a connection.</summary>
    private async Task<NetworkAddress> FindAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        using var limit = Deadline.After(clock, AnswerLimit, cancellationToken);
        try
        {
            await using IConnection connection = await ConnectionRace.ConnectAsync(
                names, clock, address, (host, token) => _network.ConnectAsync(address with { Host = host }, token), limit.Token);
            return connection.RemoteAddress;
        }
        catch (OperationCanceledException) when (limit.Expired)
        {
            throw new NetworkException(NetworkError.Unreachable, $"connect to {address}: no host answers");
        }
    }
}
