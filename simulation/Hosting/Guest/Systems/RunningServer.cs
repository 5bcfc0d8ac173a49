using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>The server of a preset on one machine: its latest log lines, its repairs, and the report of its failure.</summary>
/// <param name="preset">The preset of the server.</param>
/// <param name="machine">Its machine.</param>
internal sealed class RunningServer(Preset preset, Machine machine) : IProgramOutput
{
    public const string Failure = "hosted.database-failure";

    private const int LinesMax = 8;

    private readonly Queue<string> _lines = [];
    private IProgramOutput? _next;
    private string? _repair;
    private bool _isRepaired;

    /// <summary>Returns the output of a new process, whose lines are kept and forwarded.</summary>
    public IProgramOutput Watch(IProgramOutput next)
    {
        _lines.Clear();
        _next = next;
        return this;
    }

    public void Write(TimeSpan time, string name, bool isError, string text)
    {
        _next!.Write(time, name, isError, text);
        foreach (string line in text.Split('\n'))
        {
            _lines.Enqueue(line);
            if (_lines.Count > LinesMax)
            {
                _lines.Dequeue();
            }
        }
    }

    /// <summary>Plans the repair that the log asks for, unless it has just been tried. Returns its command, or null.</summary>
    public string? PlanRepair() => _repair = _isRepaired ? null : preset.FindRepair(
        string.Join('\n', _lines), machine.Disk.Image.Files().Select(static file => $"/{MachineFiles.Decode(file.Path)}"));

    /// <summary>Returns the command of the next start, which begins with the planned repair.</summary>
    public HostedCommand WithRepair(HostedCommand command)
    {
        (string? repair, _repair, _isRepaired) = (_repair, null, _repair is not null);
        return repair is null ? command : command with
        {
            Program = "/bin/sh",
            Arguments = ["-c", $"{repair}; exec \"$0\" \"$@\"", command.Program, .. command.Arguments],
        };
    }

    /// <summary>Ends the run with a violation that does not blame the user's services.</summary>
    public void Fail(ViolationClass violationClass, string problem, int? exitCode = null) => machine.World.Fail(
        new Violation(violationClass, Failure, $"the {preset.Title} server on {machine.Name} {problem}")
        {
            Machine = machine.Name,
            ExitCode = exitCode,
        }.With(SectionKind.Note, [
            "This is a failure of that server or its configuration, not of the services that use it. Its last log lines:",
            .. _lines.Select(static line => $"  {line}"),
        ]));
}
