namespace SimGraph.Soak.Nightly.State;

/// <summary>A file of the tested build has been replaced during its session.</summary>
internal sealed class BuildChangedException(string file) : Exception($"{file} has changed during the session");
