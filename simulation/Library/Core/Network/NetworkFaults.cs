// A rate of zero makes no draw, so turning one kind of fault off leaves the other choices unchanged. In every draw the small values mean no
// fault: shrinking makes choices smaller, and so removes faults.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Network;

/// <summary>Draws and counts network faults.</summary>
internal sealed class NetworkFaults
{
    private const uint Million = 1_000_000;

    private readonly World _world;
    private readonly ChoiceSite _connectSite;
    private readonly ChoiceSite _chunkSite;
    private readonly ChoiceSite _readSite;
    private readonly ChoiceSite _amountSite;
    private readonly ChoiceSite _durationSite;
    private int _perChunk;
    private int _perConnect;

    public NetworkFaults(World world, NetworkFaultOptions options)
    {
        _world = world;
        _connectSite = world.Site("network.fault.connect");
        _chunkSite = world.Site("network.fault.chunk");
        _readSite = world.Site("network.fault.read");
        _amountSite = world.Site("network.fault.amount");
        _durationSite = world.Site("network.fault.duration");
        Options = options;
        Apply(options);
    }

    public NetworkFaultOptions Options { get; private set; }

    public void Apply(NetworkFaultOptions options)
    {
        options.Validate();
        Options = options;
        _perChunk = options.PerChunkPartsPerMillion;
        _perConnect = options.PerConnectPartsPerMillion;
    }

    public NetworkFault OfConnect(Machine client)
    {
        if (_perConnect == 0 || Draw(_connectSite, client, _perConnect) is not { } draw)
        {
            return NetworkFault.None;
        }

        return (draw -= Options.ConnectRefusedPartsPerMillion) < 0 ? NetworkFault.ConnectRefused
            : (draw -= Options.ConnectHangPartsPerMillion) < 0 ? NetworkFault.ConnectHang
            : NetworkFault.Mute;
    }

    public NetworkFault OfChunk(Machine sender)
    {
        if (_perChunk == 0 || Draw(_chunkSite, sender, _perChunk) is not { } draw)
        {
            return NetworkFault.None;
        }

        NetworkFaultOptions options = Options;
        return (draw -= options.SegmentationPartsPerMillion) < 0 ? NetworkFault.Segmentation
            : (draw -= options.StallPartsPerMillion) < 0 ? NetworkFault.Stall
            : (draw -= options.ResetPartsPerMillion) < 0 ? NetworkFault.Reset
            : (draw -= options.HalfOpenPartsPerMillion) < 0 ? NetworkFault.HalfOpen
            : (draw -= options.SilencePartsPerMillion) < 0 ? NetworkFault.Silence
            : (draw -= options.ClogPartsPerMillion) < 0 ? NetworkFault.Clog
            : NetworkFault.SlowLink;
    }

    /// <summary>Returns how many of the available bytes a read delivers.</summary>
    public int OfRead(Machine reader, int available)
    {
        if (available <= 1
            || Options.PartialReadPartsPerMillion == 0
            || Draw(_readSite, reader, Options.PartialReadPartsPerMillion) is null)
        {
            return available;
        }

        Count(NetworkFault.PartialRead, reader);
        return 1 + Amount(reader, available - 1);
    }

    /// <summary>Draws a number in [0, bound).</summary>
    public int Amount(Machine machine, int bound) => bound <= 1 ? 0 : (int)_world.Choose(_amountSite, machine, (uint)bound);

    /// <summary>Draws a duration between two limits, in ticks.</summary>
    public long Duration(Machine machine, TimeSpan min, TimeSpan max)
    {
        // Units of 0.1 ms are precise enough, and let a day fit in one choice.
        long steps = (max - min).Ticks / 1000;
        return min.Ticks + (steps == 0 ? 0 : _world.Choose(_durationSite, machine, (uint)steps + 1) * 1000L);
    }

    /// <summary>Counts a fault of a machine, or of its link to another.</summary>
    public void Count(NetworkFault fault, Machine machine, long detail = 0, Machine? other = null)
    {
        string name = NameOf(fault);
        _world.CountFault(name);
        _world.Trace.Emit(
            TraceKind.Fault, machine, (long)fault, detail,
            _world.Trace.IsRecording ? other is null ? name : $"{name} to {other.Name}" : null);
    }

    private static string NameOf(NetworkFault fault) => fault switch
    {
        NetworkFault.ConnectRefused => "network.connect-refused",
        NetworkFault.ConnectHang => "network.connect-hang",
        NetworkFault.Stall => "network.stall",
        NetworkFault.Reset => "network.reset",
        NetworkFault.HalfOpen => "network.half-open",
        NetworkFault.Silence => "network.silence",
        NetworkFault.Clog => "network.clog",
        NetworkFault.SlowLink => "network.slow-link",
        NetworkFault.PartialRead => "network.partial-read",
        NetworkFault.Segmentation => "network.segmentation",
        NetworkFault.PartitionOneWay => "network.partition.one-way",
        NetworkFault.PartitionTwoWay => "network.partition.two-way",
        NetworkFault.Isolation => "network.partition.isolation",
        NetworkFault.GiveUp => "network.give-up",
        NetworkFault.Mute => "network.mute",
        NetworkFault.LostInFlight => "network.lost-in-flight",
        _ => throw new ArgumentOutOfRangeException(nameof(fault), fault, null),
    };

    /// <summary>Returns the draw's position in [0, rates), or null for no fault.</summary>
    private int? Draw(ChoiceSite site, Machine machine, int rates)
    {
        int draw = (int)(_world.Choose(site, machine, Million) - (Million - (uint)rates));
        return draw >= 0 && !_world.OmitsFaults ? draw : null;
    }
}
