// Run by the build of a test project (simulation/Library/Coyote/buildTransitive/SimGraph.Coyote.targets).

using SimGraph.CoyoteRewriter;

return new Rewriting(args[0], args[1..]).MakeCopies();
