namespace SimGraph.Hosting.Services;

/// <summary>One step of a scripted incident.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Target">The name of a machine, or a <see cref="Processes.HostedCommandText"/> if the step starts a program.</param>
/// <param name="Time">Of a wait, or the limit of a stop or a refusal.</param>
/// <param name="Fault">Of <see cref="ScriptStepKind.Inject"/>.</param>
internal sealed record ScriptStep(ScriptStepKind Kind, string Target, TimeSpan Time = default, SystemCallFault Fault = default);
