using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace SimGraph.Runtime;

/// <summary>Assertions that stay on in Release: a broken invariant stops the process before it spreads.</summary>
public static class Invariant
{
    /// <summary>Throws <see cref="InvariantViolationException"/> unless <paramref name="condition"/> holds.</summary>
    /// <param name="condition">The condition that must hold.</param>
    /// <param name="message">Describes the invariant. Use a constant, so that a passing check costs nothing.</param>
    /// <param name="expression">Filled in by the compiler.</param>
    public static void Check(
        [DoesNotReturnIf(false)] bool condition,
        string message,
        [CallerArgumentExpression(nameof(condition))] string expression = "")
    {
        if (!condition)
        {
            Throw(message, expression);
        }
    }

    [DoesNotReturn]
    private static void Throw(string message, string expression) => throw new InvariantViolationException($"{message} [{expression}]");
}
