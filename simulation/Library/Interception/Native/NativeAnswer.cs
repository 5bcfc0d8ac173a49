using SimGraph.Posix.Libraries;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>Simulates a native function, and returns its result. An argument that the caller has left out is 0.</summary>
internal delegate long NativeAnswer(NativeArguments arguments);
