namespace SimGraph.CoyoteRewriter;

/// <summary>The effect of a refused form in rewritten code. The value is the number of the build error.</summary>
internal enum Harm
{
    /// <summary>Memory corruption, InvalidProgramException or VerificationException.</summary>
    Crash = 1,

    /// <summary>Coyote cannot observe the wait, which causes a hang, a false deadlock or a refusal in strict mode.</summary>
    Unseen = 2,

    /// <summary>The code runs, but behaves differently or no longer races.</summary>
    Misread = 3,

    /// <summary>Coyote does not control the result, so no trace can replay it.</summary>
    Unrepeatable = 4,
}
