using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Viewer;

/// <summary>Pairs the answers that travel on another connection with their requests.</summary>
internal static class ExchangeReader
{
    /// <summary>An answer belongs to the latest request with its correlation that had arrived and had no answer yet.</summary>
    public static TraceMessage[] Pair(IReadOnlyList<TraceMessage> messages)
    {
        TraceMessage[] paired = [.. messages];
        Dictionary<(string From, string To, string Correlation), List<int>> requests = [];
        HashSet<int> answered = [];
        foreach ((int position, TraceMessage message) in messages.Index())
        {
            foreach (string correlation in message.Correlations)
            {
                if (!message.IsAnswer)
                {
                    requests.TryAdd((message.From, message.To, correlation), []);
                    requests[(message.From, message.To, correlation)].Add(position);
                }
                else if (requests.TryGetValue((message.To, message.From, correlation), out List<int>? open)
                    && open.FindLastIndex(one => HasArrived(messages[one], message.Sent) && !answered.Contains(one)) is >= 0 and var found)
                {
                    answered.Add(open[found]);
                    paired[position] = message with { Request = open[found] };
                }
            }
        }

        return paired;
    }

    private static bool HasArrived(TraceMessage request, long before) => request.Delivered > 0 && request.Delivered < before;
}
