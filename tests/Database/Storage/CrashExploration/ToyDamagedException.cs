namespace SimGraph.Tests.Storage.CrashExploration;

public sealed class ToyDamagedException() : Exception("the toy's file is damaged");
