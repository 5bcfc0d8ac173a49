using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Running;

/// <summary>What a project above this one adds to one run. Its entry point passes it to <see cref="GuestLoop"/>.</summary>
internal interface IRunExtension
{
    /// <summary>Whether the workload has failed, which need not be a violation of the run.</summary>
    bool HasFailed { get; }

    /// <param name="forwarded">The choices of the parent process; null if the seed decides.</param>
    IChoiceSource ChoicesOf(IChoiceSource? forwarded);

    /// <summary>Called before the first machine boots.</summary>
    void Attach(SystemSupervisor system, SharedKernel kernel, RunVerdicts verdicts);

    /// <summary>Returns the command that a machine boots, for example with further variables.</summary>
    HostedCommand Announce(Machine machine, HostedCommand command);

    /// <summary>Returns what receives the output of a native program.</summary>
    IProgramOutput Watch(Machine machine, IProgramOutput output);

    /// <summary>Called before a .NET or native program executes.</summary>
    void OnStart(MachineProgram program);

    /// <summary>Returns true if the extension has judged the exit, so that the run does not.</summary>
    bool OnExit(MachineProgram program, HostedExit exit);

    /// <summary>Called after the world has stopped. Returns null if the workload never started.</summary>
    IWorkloadResult? Complete(RunResult world, UsedInputs? inputs);
}
