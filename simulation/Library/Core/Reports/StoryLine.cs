namespace SimGraph.Simulation.Reports;

/// <summary>One line of a <see cref="Story"/>.</summary>
/// <param name="Event">The number of its event.</param>
/// <param name="At">The virtual time of that event.</param>
/// <param name="Text">For instance, <c>me → store POST /add/17</c>.</param>
internal sealed record StoryLine(long Event, TimeSpan At, string Text);
