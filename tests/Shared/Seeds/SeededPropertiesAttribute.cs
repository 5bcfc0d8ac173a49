using System.Diagnostics.CodeAnalysis;
using FsCheck.Xunit;
using SimGraph.Tests;

[assembly: SeededProperties]

namespace SimGraph.Tests;

/// <summary>Gives the <see cref="TestSeed"/> to every <c>[Property]</c> of a project that compiles this file.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
[SuppressMessage("Extensibility", "xUnit3003", Justification = "It marks no test, and so needs no source location.")]
internal sealed class SeededPropertiesAttribute : PropertiesAttribute
{
    public SeededPropertiesAttribute() => Replay = $"{TestSeed.Take()},{TestSeed.Increment}";
}
