// Run by the build of a test project (simulation/Coyote/buildTransitive/SimGraph.Coyote.targets).

using SimGraph.CoyoteRewriter;

return args switch
{
    ["--copies", string output, .. string[] files] => new Rewriting(output, files).MakeCopies(),
    ["--in-place", string output, .. string[] files] => new Rewriting(output, files).Replace(withFields: false),
    ["--with-fields", string output, .. string[] files] => new Rewriting(output, files).Replace(withFields: true),
    _ => RewriteCheckProgram.Run(args, Console.Out),
};
