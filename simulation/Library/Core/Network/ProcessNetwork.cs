// A machine reaches itself as 127.0.0.1, ::1 or localhost. A listener on one of these accepts no connection from another machine.

using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Network;

/// <summary>The network as one process sees it.</summary>
internal sealed class ProcessNetwork(SimulatedNetwork network, Incarnation process) : INetwork, IFallibleNetwork
{
    private readonly INameResolver _names = network.Names.Open(process);

    public ValueTask<IListener> ListenAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled<IListener>(cancellationToken);
        }

        if (network.Options.ResolvesNames && !SimulatedListener.CanBind(process.Machine, address))
        {
            return ListenByNameAsync(address, cancellationToken);
        }

        try
        {
            return ValueTask.FromResult<IListener>(network.Listen(process, address));
        }
        catch (NetworkException failure)
        {
            return ValueTask.FromException<IListener>(failure);
        }
    }

    public ValueTask<IConnection> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled<IConnection>(cancellationToken);
        }

        process.Machine.CheckStopToken("connect to", address, cancellationToken);
        return network.Options.ResolvesNames
            ? ConnectionRace.ConnectAsync(
                _names, process.Clock, address, (host, token) => ConnectAsync(address with { Host = host }, address, token),
                cancellationToken)
            : ConnectAsync(address, address, cancellationToken);
    }

    public ValueTask<Fallible<IConnection>> TryConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested || network.Options.ResolvesNames)
        {
            return FallibleConnect.CatchAsync(this, address, cancellationToken);
        }

        process.Machine.CheckStopToken("connect to", address, cancellationToken);
        return network.BeginConnect(process, address, address) is { } attempt
            ? attempt.Begin(cancellationToken).ResultOrErrorAsync()
            : ValueTask.FromResult<Fallible<IConnection>>(Unresolved(address));
    }

    private static NetworkException Unresolved(NetworkAddress remote) =>
        new(NetworkError.Unreachable, $"connect to {remote}: the name does not resolve");

    private ValueTask<IConnection> ConnectAsync(NetworkAddress remote, NetworkAddress asked, CancellationToken cancellationToken)
    {
        // The token can be cancelled between name resolution and this call, for example after the machine was paused.
        if (cancellationToken.IsCancellationRequested)
        {
            return ValueTask.FromCanceled<IConnection>(cancellationToken);
        }

        return network.BeginConnect(process, remote, asked) is { } attempt
            ? attempt.RunAsync(cancellationToken)
            : ValueTask.FromException<IConnection>(Unresolved(remote));
    }

    private async ValueTask<IListener> ListenByNameAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        IReadOnlyList<string> hosts = await _names.ResolveAsync(address.Host, cancellationToken);
        return network.Listen(process, hosts.Contains(process.Machine.Name) ? address with { Host = process.Machine.Name } : address);
    }
}
