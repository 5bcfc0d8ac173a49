using SimGraph.Hosting.Faults;

namespace SimGraph.Hosting.Services;

/// <summary>One step of a scripted incident.</summary>
/// <param name="Kind">The kind of step.</param>
/// <param name="Target">The name of a machine, or a <see cref="Processes.HostedCommandText"/> if the step starts a program.</param>
/// <param name="Time">The duration of a wait, or the timeout of a stop or a refusal.</param>
/// <param name="Fault">The fault of an <see cref="ScriptStepKind.Inject"/> step.</param>
internal sealed record ScriptStep(ScriptStepKind Kind, string Target, TimeSpan Time = default, SystemCallFault Fault = default);
