using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Describes the faults of connections and links, with the messages that they lost or delayed.</summary>
internal sealed class NetworkFaultItems(IReadOnlyList<TraceRecord> events, Traffic traffic)
{
    private static readonly TimeSpan DelayMin = TimeSpan.FromMilliseconds(20);
    private readonly TraceRecord[] _roles = [.. events.Where(static happened => happened.Kind == TraceKind.Role)];

    public static bool Includes(TraceRecord happened) =>
        happened is { Kind: TraceKind.Fault, First: > 0, Text: { } text } && text.StartsWith("network.", StringComparison.Ordinal);

    public IEnumerable<StoryItem> Read()
    {
        TraceRecord[] heals = [.. events.Where(static happened => happened.Kind == TraceKind.Partition)];
        var refused = new HashSet<long>();
        foreach (TraceRecord happened in events)
        {
            if (Includes(happened))
            {
                var kind = (NetworkFault)happened.First;
                string? other = happened.Text!.Split(" to ") is [_, var name] ? name : null;
                bool isOfLink = kind != NetworkFault.LostInFlight && (other is not null || happened.Second == 0);
                refused.Add(kind is NetworkFault.ConnectRefused or NetworkFault.ConnectHang ? happened.Second : 0);
                yield return isOfLink ? OfLink(happened, kind, other, heals) : OfConnection(happened, kind);
            }
            else if (happened.Kind == TraceKind.ConnectFailed && !refused.Contains(happened.First))
            {
                string text = happened.Text is { } reason && reason.StartsWith("connect to ", StringComparison.Ordinal) ? $"cannot {reason}"
                    : $"gives up connecting to {traffic.PeerOf(happened.First, happened.Machine)}";
                yield return new StoryItem(happened, $"{happened.Machine} {text}", StoryWeights.Detail) { Connection = happened.First };
            }
        }
    }

    private static double WeightOf(NetworkFault kind) => kind switch
    {
        NetworkFault.PartialRead or NetworkFault.Segmentation => StoryWeights.Background,
        NetworkFault.Stall or NetworkFault.Clog or NetworkFault.SlowLink or NetworkFault.GiveUp => StoryWeights.Detail,
        NetworkFault.PartitionOneWay or NetworkFault.PartitionTwoWay or NetworkFault.Isolation => StoryWeights.Fault,
        _ => StoryWeights.Notable,
    };

    private static bool Heals(TraceRecord heal, string machine, string? other) => heal is { First: 0, Second: 0 }
        || (other is null ? heal.Second == 1 && heal.Machine == machine
            : (heal.Machine == machine && heal.Text == other) || (heal.Machine == other && heal.Text == machine));

    private StoryItem OfConnection(TraceRecord fault, NetworkFault kind)
    {
        string peer = traffic.PeerOf(fault.Second, fault.Machine);
        string route = $"{fault.Machine} → {peer}";
        string text = kind switch
        {
            NetworkFault.ConnectRefused => $"the simulator refuses a new connection {route}",
            NetworkFault.ConnectHang => $"an attempt to connect {route} gets no answer",
            NetworkFault.Reset or NetworkFault.LostInFlight => $"connection reset {route}",
            NetworkFault.HalfOpen => $"connection {route} breaks, and only one end notices",
            NetworkFault.Silence or NetworkFault.Mute => $"connection {route} goes silent without being closed",
            NetworkFault.GiveUp => $"connection {route} times out",
            NetworkFault.Segmentation => $"a message {route} arrives in several pieces",
            _ => $"slow network {route}",
        };

        // The fault precedes the send that it strikes, and follows the request whose answer it strikes.
        StoryCall[] affected = [.. traffic.On(fault.Second).Where(exchange => exchange.End > fault.Number
            && (kind == NetworkFault.Mute || traffic.EventAt(exchange.Request.Sent).At <= fault.At))];
        bool isLoss = kind is NetworkFault.Reset or NetworkFault.LostInFlight or NetworkFault.HalfOpen;
        return new StoryItem(fault, $"FAULT {text}", WeightOf(kind))
        {
            IsFault = true,
            Connection = fault.Second,
            Affected = kind == NetworkFault.Segmentation ? [] : affected,
            Consequence = exchange => ConsequenceFor(exchange, kind),
            Remark = isLoss && affected is [] ? $": what {fault.Machine} is sending is lost" : string.Empty,
        };
    }

    private StoryItem OfLink(TraceRecord fault, NetworkFault kind, string? other, TraceRecord[] heals)
    {
        string machine = fault.Machine;
        bool isCut = kind is NetworkFault.PartitionOneWay or NetworkFault.PartitionTwoWay or NetworkFault.Isolation;
        TraceRecord? heal = isCut ? Array.Find(heals, one => one.Number > fault.Number && Heals(one, machine, other)) : null;
        string text = kind switch
        {
            NetworkFault.PartitionTwoWay => $"partition between {machine} and {other}",
            NetworkFault.PartitionOneWay => $"one-way partition between {machine} and {other}",
            NetworkFault.Isolation => $"{machine} is cut off from all machines",
            NetworkFault.Reset => $"all connections of {machine} are reset",
            NetworkFault.PartialRead => $"a read on {machine} returns only a part of the available bytes",
            _ => $"slow network between {machine} and {other}",
        };
        long end = isCut ? heal?.Number ?? long.MaxValue : fault.Number;
        StoryCall[] affected = kind == NetworkFault.PartialRead ? [] : [.. traffic.Exchanges.Where(exchange =>
            exchange.Request.Sent < end && exchange.End > fault.Number && Joins(exchange.Request)
            && Consequence(exchange).Length > 0)];
        string until = heal is null ? string.Empty : $" until {StoryText.Seconds(heal.At)}";
        bool isHarmless = heal is not null && traffic.Exchanges.Count > 0 && Array.TrueForAll(affected, static one => one.IsAnswered)
            && !Array.Exists(_roles, role => role.Number > fault.Number && role.Number < end);
        return new StoryItem(fault, $"FAULT {text}{until}", isHarmless ? StoryWeights.Detail : WeightOf(kind))
        {
            IsFault = true,
            IsMinor = WeightOf(kind) < StoryWeights.Notable,
            Affected = affected,
            Consequence = Consequence,
        };

        // A cut only holds bytes back. They are lost if something else ends the connection.
        string Consequence(StoryCall exchange) => exchange switch
        {
            _ when !isCut => ConsequenceFor(exchange, kind),
            { HasArrived: false } => $": it holds back {exchange.Brief}",
            { Answer: { Delivered: 0 } answer } when answer.Sent < end => $": it holds back the answer to {exchange.Brief}",
            _ => DelayFor(exchange),
        };

        bool Joins(TraceMessage message) => Leads(message.From, message.To) || Leads(message.To, message.From);

        bool Leads(string from, string to) => from == machine && to == (other ?? to);
    }

    private string ConsequenceFor(StoryCall exchange, NetworkFault kind) => exchange switch
    {
        _ when kind is NetworkFault.Stall or NetworkFault.Clog or NetworkFault.SlowLink => DelayFor(exchange),
        { HasArrived: false } => $": {exchange.Brief} is lost",
        { ExpectsAnswer: true, IsAnswered: false } => $": the answer is lost, but {exchange.Request.To} has received {exchange.Brief}",
        _ => string.Empty,
    };

    private string DelayFor(StoryCall exchange) => exchange switch
    {
        { HasArrived: false } => $" while {exchange.Brief} is in transit",
        _ when DelayOf(exchange.Request) is { } delay => $": {exchange.Brief} is delayed by {delay}",
        { Answer.Delivered: 0 } => $" before the answer to {exchange.Brief} arrives",
        { Answer: { } answer } when DelayOf(answer) is { } delay => $": the answer to {exchange.Brief} is delayed by {delay}",
        _ => string.Empty,
    };

    private string? DelayOf(TraceMessage message) =>
        traffic.EventAt(message.Delivered).At - traffic.EventAt(message.Sent).At is var delay && delay >= DelayMin
            ? StoryText.Seconds(delay) : null;
}
