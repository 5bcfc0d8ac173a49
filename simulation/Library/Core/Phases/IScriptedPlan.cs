using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;

namespace SimGraph.Simulation.Phases;

/// <summary>The part of a plan that <see cref="ScriptedScenario{TPlan}"/> and <see cref="ScriptedRun"/> carry out.</summary>
public interface IScriptedPlan
{
    /// <summary>How long faults are injected.</summary>
    TimeSpan SafetyTime { get; }

    /// <summary>How long the system may take to recover once everything has healed.</summary>
    TimeSpan LivenessLimit { get; }

    /// <summary>How long a program may take to stop.</summary>
    TimeSpan StopLimit { get; }

    /// <summary>Whether chance points in the code fire.</summary>
    bool ChancePoints { get; }

    /// <summary>The network and its random faults.</summary>
    NetworkOptions Network { get; }

    /// <summary>The script. It numbers the machines in the order in which their programs were added.</summary>
    IReadOnlyList<MachineFault> Faults { get; }

    /// <summary>Faults that are triggered by events.</summary>
    IReadOnlyList<TriggeredFault<MachineFaultKind>> Triggers { get; }
}
