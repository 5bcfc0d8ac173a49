namespace SimGraph.Rules.HttpFiles;

/// <summary>A statement of an <see cref="HttpScript"/> that sets a variable.</summary>
/// <param name="Variable">Its name.</param>
/// <param name="Template">Its value, with <c>{{references}}</c>; null if the expression is not supported.</param>
/// <param name="IsGlobal">Whether later requests see it too.</param>
internal sealed record ScriptAssignment(string Variable, string? Template, bool IsGlobal);
