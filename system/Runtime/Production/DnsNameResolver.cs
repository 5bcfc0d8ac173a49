// Uses the operating system's resolver (hosts file, DNS), whose lookups cannot be cancelled. A caller that cancels leaves the lookup
// running, and concurrent callers for the same name share it. An unresponsive name server therefore blocks one pool thread per name,
// however often the name is requested.

using System.Net;
using System.Net.Sockets;
using SimGraph.Runtime.Network;

namespace SimGraph.Runtime.Production;

/// <summary>Resolves names through the operating system.</summary>
public sealed class DnsNameResolver : INameResolver
{
    private readonly Func<string, Task<IPAddress[]>> _lookUp;
    private readonly Dictionary<string, Task<Answer>> _inFlight = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Creates a resolver that queries the operating system.</summary>
    public DnsNameResolver()
        : this(static name => Dns.GetHostAddressesAsync(name))
    {
    }

    /// <param name="lookUp">Looks up the addresses of a name; may never complete.</param>
    internal DnsNameResolver(Func<string, Task<IPAddress[]>> lookUp)
    {
        _lookUp = lookUp;
    }

    /// <inheritdoc/>
    public async ValueTask<IReadOnlyList<string>> ResolveAsync(string name, CancellationToken cancellationToken)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        cancellationToken.ThrowIfCancellationRequested();
        if (IPAddress.TryParse(name, out _))
        {
            return [name];
        }

        Answer answer = await LookUpAsync(name).WaitAsync(cancellationToken);
        if (answer.Failure is { } failure)
        {
            throw new NetworkException(NetworkError.Unreachable, $"name '{name}' does not resolve: {failure.Message}", failure);
        }

        if (answer.Addresses.Length == 0)
        {
            throw new NetworkException(NetworkError.Unreachable, $"name '{name}' has no address");
        }

        var hosts = new SortedSet<string>(StringComparer.Ordinal);
        foreach (IPAddress address in answer.Addresses)
        {
            hosts.Add(address.ToString());
        }

        return [.. hosts];
    }

    private Task<Answer> LookUpAsync(string name)
    {
        lock (_inFlight)
        {
            if (!_inFlight.TryGetValue(name, out Task<Answer>? lookup))
            {
                lookup = AskAsync(name);
                if (!lookup.IsCompleted)
                {
                    _inFlight.Add(name, lookup);
                }
            }

            return lookup;
        }
    }

    /// <summary>Returns a failure instead of throwing it, because no caller may be left to observe it.</summary>
    private async Task<Answer> AskAsync(string name)
    {
        try
        {
            return new Answer(await _lookUp(name), null);
        }
        catch (Exception exception) when (exception is SocketException or ArgumentException)
        {
            return new Answer([], exception);
        }
        finally
        {
            lock (_inFlight)
            {
                _inFlight.Remove(name);
            }
        }
    }

    private readonly record struct Answer(IPAddress[] Addresses, Exception? Failure);
}
