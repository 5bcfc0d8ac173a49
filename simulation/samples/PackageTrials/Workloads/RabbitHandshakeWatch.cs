using RabbitMQ.Client;

namespace PackageTrials.Workloads;

/// <summary>Ends a run that hits the known finding rabbit-stuck-recovery, so that other recovery failures stand out.</summary>
internal sealed class RabbitHandshakeWatch(string server) : IEndpointResolver, IAuthMechanismFactory, IDisposable
{
    private readonly Timer _timer = new(static _ => Check.EndAtKnownFinding("rabbit-stuck-recovery"));

    public string Name => "PLAIN";

    /// <summary>Called when a connection attempt starts.</summary>
    public IEnumerable<AmqpTcpEndpoint> All()
    {
        _timer.Change(TimeSpan.FromMinutes(3), Timeout.InfiniteTimeSpan);
        return [new AmqpTcpEndpoint(server)];
    }

    /// <summary>Called when the broker's first frame has arrived.</summary>
    public IAuthMechanism GetInstance()
    {
        _timer.Change(Timeout.Infinite, Timeout.Infinite);
        return new PlainMechanism();
    }

    public void Dispose() => _timer.Dispose();
}
