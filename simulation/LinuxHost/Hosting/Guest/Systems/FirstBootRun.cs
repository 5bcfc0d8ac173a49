using System.Text;
using SimGraph.Hosting.Model.Images;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Posix.Files;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Starts the only service of a run, stops it when it is healthy, and saves its <see cref="FirstBoot"/>.</summary>
/// <param name="folder">An empty real folder.</param>
internal sealed class FirstBootRun(string folder) : IProgramOutput
{
    private const int LogLengthMax = 64 << 10, NamesMax = 1024;

    private readonly SortedSet<string> _unknownNames = new(StringComparer.Ordinal);
    private readonly StringBuilder _log = new();
    private Replica? _replica;
    private string? _executable;
    private int _scriptLength;
    private int[]? _ports;

    public async Task RunAsync(SystemMachines machines, SharedKernel kernel)
    {
        Func<Machine, string, uint[]> resolve = kernel.Names!;
        kernel.Names = (client, name) =>
        {
            uint[] addresses = resolve(client, name);
            if (addresses is [] && _unknownNames.Count < NamesMax)
            {
                _unknownNames.Add(name.TrimEnd('.'));
            }

            return addresses;
        };

        (_replica, machines.Phase) = (machines.Replicas[0], RunPhase.Start);
        machines.Start(_replica.Machine);
        await machines.WaitUntilHealthyAsync(_replica.Machine, timeout: null, CancellationToken.None);
        if (_replica.Process is { IsAlive: true } process && HasInitialized(process, _replica.Program.Root!))
        {
            _ports = ImagePorts.Of(process);
            MarkEndOfScript();
        }

        machines.Phase = RunPhase.Stop;
        await machines.StopAsync(_replica.Machine);
    }

    public void Write(TimeSpan time, string machine, bool isError, string text)
    {
        MarkEndOfScript();
        if (_log.Length < LogLengthMax)
        {
            _log.Append(text).Append('\n');
        }
    }

    /// <summary>Called after a run without a violation.</summary>
    public void Save()
    {
        if (_ports is not null && OperatingSystem.IsLinux())
        {
            // The disk has the service's secrets.
            File.SetUnixFileMode(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            SavedDisk.Save(_replica!.Machine.Disk.Image, folder);
            new FirstBoot(_ports, [.. _unknownNames], _log.ToString(0, _scriptLength)).Write(folder);
        }
    }

    // Otherwise a temporary server may have passed the health check.
    private static bool HasInitialized(MachineProgram process, ImageRoot image) => image.Ports is [] || process.Ports.Reachable is not [];

    private void MarkEndOfScript()
    {
        if (_replica!.Process is NativeProgram { Processes: [{ Parent: null } first, ..] } && first.Executable != _executable)
        {
            (_executable, _scriptLength) = (first.Executable, _log.Length);
        }
    }
}
