using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>The server of a preset or an image: its latest log lines, its repairs, and the report of its failure.</summary>
/// <param name="title">Names the server in reports.</param>
/// <param name="preset">Knows its repairs, if any.</param>
/// <param name="machine">Its machine.</param>
internal sealed class RunningServer(string title, Preset? preset, Machine machine) : IProgramOutput
{
    public const string Failure = "hosted.database-failure";

    private const int LinesMax = 8;

    private readonly Queue<string> _lines = [];
    private IProgramOutput? _next;
    private string? _repair;
    private bool _isRepaired;

    /// <summary>Returns null for the user's own programs, and for jobs.</summary>
    public static RunningServer? Of(HostedSystem system, HostedService service, Machine machine)
    {
        if (service.Program.Root is { } image)
        {
            return SystemPlan.IsImageServer(system, service) ? new(image.Name, Preset.OfOfficial(image.Name), machine) : null;
        }

        return Preset.OfServer(service) is { } preset ? new(preset.Title, preset, machine) : null;
    }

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
    public string? PlanRepair() => _repair = _isRepaired ? null : preset?.FindRepair(
        string.Join('\n', _lines), machine.Disk.Image.Files().Select(static file => $"/{MachineFiles.Decode(file.Path)}"));

    /// <summary>Returns the command of the next start, which begins with the planned repair.</summary>
    public HostedCommand WithRepair(HostedCommand command)
    {
        (string? repair, _repair, _isRepaired) = (_repair, null, _repair is not null);
        if (repair is null)
        {
            return command;
        }

        string script = $"{repair}; exec \"$0\" \"$@\"";
        return command.Root is not null ? command with { Arguments = ["/bin/sh", "-c", script, .. command.Arguments] }
            : command with { Program = "/bin/sh", Arguments = ["-c", script, command.Program, .. command.Arguments] };
    }

    /// <summary>Ends the run with a violation that does not blame the user's services.</summary>
    public void Fail(ViolationClass violationClass, string problem, int? exitCode = null) => machine.World.Fail(
        new Violation(violationClass, Failure, $"the {title} server on {machine.Name} {problem}")
        {
            Machine = machine.Name,
            ExitCode = exitCode,
        }.With(SectionKind.Note, [
            "This is a failure of that server or its configuration, not of the services that use it. Its last log lines:",
            .. _lines.Select(static line => $"  {line}"),
        ]));
}
