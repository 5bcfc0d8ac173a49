namespace SimGraph.Rules.Effects;

/// <summary>The parts of a value that are not compared. Each mask includes those before it.</summary>
internal enum Mask
{
    None,

    /// <summary>GUIDs and times of day. The date remains, so "in 30 days" still differs from "in 60 days".</summary>
    Times,

    /// <summary>Long words and long numbers, such as hashes and Unix times.</summary>
    Tokens,

    Digits,
    All,
}
