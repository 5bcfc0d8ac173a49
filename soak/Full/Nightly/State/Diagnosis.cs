namespace SimGraph.Soak.Nightly.State;

/// <summary>What was found out about a failure when it was new. A part that is not known is empty.</summary>
/// <param name="Events">Its report. Earlier versions stored only the lines that led to it.</param>
/// <param name="Picture">An HTML page with the run.</param>
/// <param name="Origin">The first bad commit, or why that is not known.</param>
internal sealed record Diagnosis(string Events, string Picture = "", string Origin = "");
