using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>The choice after which every tried variant fails.</summary>
/// <param name="Number">The one-based number of the choice in the run.</param>
/// <param name="Choice">What was chosen.</param>
/// <param name="Event">The last event before the choice; null if there was none.</param>
internal sealed record SealingChoice(long Number, MadeChoice Choice, TraceRecord? Event);
