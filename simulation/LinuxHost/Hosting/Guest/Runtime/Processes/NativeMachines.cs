using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The native programs of one run.</summary>
internal sealed class NativeMachines(HostedPlan plan)
{
    private readonly List<NativeProgram> _programs = [];

    /// <summary>Whether the run has .NET programs; null to ask the plan.</summary>
    public bool? HasManagedPrograms { get; set; }

    public NativeActivity Activity { get; } = new();

    public IEnumerable<NativeProgram> Running => _programs.Where(static program => program.IsAlive);

    /// <summary>Names the process of a thread, for reports.</summary>
    public static string NameOf(NativeThread thread) => $"{Path.GetFileName(thread.Process.Executable)} (process {thread.Process.Id}"
        + (thread.Id == thread.Process.Id ? ")" : $", thread {thread.Id})");

    public NativeProgram Add(Machine machine, IPlatform platform, SharedKernel kernel, HostedCommand command, IProgramOutput output)
    {
        // As in a container, a program inherits nothing from the simulator's environment.
        string[] all = [.. RabbitMqImage.DefaultsOf(command.Root, command.Image), .. command.Defaults, .. command.Variables];
        string[] environment = [.. all.GroupBy(static variable => variable.Split('=')[0]).Select(static values => values.Last())];
        string folder = ProgramEnvironment.WorkingFolderOf(command);
        string[] words = command.Root is null ? [command.Mounts.Show(command.Program), .. command.Arguments] : [.. command.Arguments];
        var native = new NativeCommand(words[0], words[1..], environment, folder)
        {
            Image = command.Image,
            User = command.Root?.User ?? string.Empty,
            StopSignal = command.StopSignal,
            Mounts = command.Mounts,
        };
        _programs.RemoveAll(static program => !program.IsAlive);
        HasManagedPrograms ??= !PlanPaths.CommandsOf(plan).Select(HostedCommandText.Read)
            .All(static other => ProgramKind.IsNative(other.Program));
        _programs.Add(new(machine, platform, kernel, native, output) { Activity = Activity, SharesScheduler = HasManagedPrograms.Value });
        return _programs[^1];
    }

    public void CheckWaits() => _programs.ForEach(static program => program.CheckWaits());

    /// <summary>Kills the real processes of the machines that are still on when the run has ended.</summary>
    public void Release() => _programs.ForEach(static program => program.Release());
}
