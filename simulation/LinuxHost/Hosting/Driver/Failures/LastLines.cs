using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Servers;

namespace SimGraph.Hosting.Driver.Failures;

/// <summary>The end of a run's output, for the message of a violation. The logs of presets take only a small share of it.</summary>
internal sealed class LastLines(HostedPlan plan)
{
    private const int LinesMax = 20;
    private const int ServerLinesMax = 5;

    private readonly List<string> _lines = [];
    private readonly string[] _servers =
    [
        .. PlanServers.Of(plan).Where(static service => Preset.OfServer(service) is not null).SelectMany(SystemPlan.MachinesOf),
    ];

    public IReadOnlyList<string> Lines => _lines;

    public void Clear() => _lines.Clear();

    public void Add(string line)
    {
        _lines.Add(line);
        if (IsOfServer(line) && _lines.Count(IsOfServer) > ServerLinesMax)
        {
            _lines.RemoveAt(_lines.FindIndex(IsOfServer));
        }
        else if (_lines.Count > LinesMax)
        {
            _lines.RemoveAt(0);
        }
    }

    private bool IsOfServer(string line) => _servers.Contains(OutputLine.Parse(line).Machine);
}
